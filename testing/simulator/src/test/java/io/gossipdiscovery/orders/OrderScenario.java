package io.gossipdiscovery.orders;

import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import java.util.List;

/** What happens to three nodes, while their packets arrive in every possible order. */
enum OrderScenario implements Explorer.Scenario {
    /** The third node joins the other two. */
    JOIN {
        @Override
        public void start(ThreeNodes nodes) {
            nodes.form(2);
            nodes.start(2, ThreeNodes.FIRST_GENERATION);
        }
    },

    /** The third node leaves. */
    LEAVE {
        @Override
        public void start(ThreeNodes nodes) {
            nodes.form(3);
            nodes.node(2).leave();
        }
    },

    /** The third node is suspected although it runs, and refutes that. */
    REFUTE {
        @Override
        public void start(ThreeNodes nodes) {
            nodes.form(3);
            suspectThird(nodes);
        }
    },

    /** The third node leaves while it is being suspected. */
    SUSPECTED_WHILE_LEAVING {
        @Override
        public void start(ThreeNodes nodes) {
            nodes.form(3);
            nodes.forge(1, 0, ThreeNodes.suspicion(2, 1));
            nodes.node(2).leave();
        }
    },

    /** The third node is seen as DEAD although it runs, and learns of that. */
    FALSE_DEATH {
        @Override
        public void start(ThreeNodes nodes) {
            nodes.form(3);
            suspectThird(nodes);
            deliverAll(nodes);
            nodes.passMillis(1_100); // the others accept a death only after some suspicion
            nodes.loseAll();
            nodes.forge(1, 0, ThreeNodes.death(2, 1));
            nodes.forge(0, 1, ThreeNodes.death(2, 0));
            deliverAll(nodes);
            requireDead(nodes.node(0).known(2));
            requireDead(nodes.node(1).known(2));
            nodes.node(2).checkNow(0);
        }

        private void deliverAll(ThreeNodes nodes) {
            nodes.packets().forEach(nodes::deliver);
            nodes.loseAll();
        }

        private void requireDead(Member member) {
            if (member.status() != MemberStatus.DEAD) {
                throw new AssertionError("should be DEAD: " + member);
            }
        }
    },

    /** The third node leaves and starts again 50 ms later. The leave message must not harm it. */
    LEAVE_AND_RESTART {
        @Override
        public void start(ThreeNodes nodes) {
            nodes.form(3);
            nodes.node(2).leave();
        }

        @Override
        public void afterStep(int step, ThreeNodes nodes) {
            if (step == steps()) {
                nodes.node(2).kill();
                nodes.start(2, ThreeNodes.FIRST_GENERATION + 1);
            }
        }

        @Override
        public int steps() {
            return 2;
        }
    },

    /** The third node is killed and starts again at once, while others ask for the old process. */
    KILL_AND_RESTART {
        @Override
        public void start(ThreeNodes nodes) {
            nodes.form(3);
            nodes.node(2).kill();
            nodes.start(2, ThreeNodes.FIRST_GENERATION + 1);
            nodes.node(0).checkNow(2);
        }
    },

    /** The third node changes its metadata twice. */
    METADATA {
        @Override
        public void start(ThreeNodes nodes) {
            nodes.form(3);
            nodes.node(2).setInstances(List.of(ThreeNodes.instance("first")));
        }

        @Override
        public void afterStep(int step, ThreeNodes nodes) {
            if (step == steps()) {
                nodes.node(2).setInstances(List.of(ThreeNodes.instance("second")));
            }
        }

        @Override
        public int steps() {
            return 1;
        }
    };

    private static void suspectThird(ThreeNodes nodes) {
        nodes.forge(1, 0, ThreeNodes.suspicion(2, 1));
        nodes.forge(0, 1, ThreeNodes.suspicion(2, 0));
    }
}
