package io.gossipdiscovery.calls;

import io.gossipdiscovery.calls.Fault.ColdStart;
import io.gossipdiscovery.calls.Policy.Ending;
import io.gossipdiscovery.calls.Scenario.Request;
import io.gossipdiscovery.calls.Server.Answer;
import io.gossipdiscovery.internal.balancer.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/** Runs a {@link Scenario} once with one kind of balancer, and adds the result to a tally. */
final class ScenarioRun {
    private final Scenario scenario;
    private final Tally tally;
    private final List<Request> requests;
    private final Timeline timeline = new Timeline();
    private final List<Server> servers = new ArrayList<>();
    private final List<Policy> balancers = new ArrayList<>();
    private final List<Target> accusedBefore = new ArrayList<>();
    private int processes;

    /** When each call that still waits will end. */
    private final Queue<Double> waiting = new PriorityQueue<>();

    /** Runs with the same number have the same requests, whatever the balancer is. */
    ScenarioRun(Scenario scenario, int number, Policy.Factory factory, Tally tally) {
        this.scenario = scenario;
        this.tally = tally;
        Dice dice = Dice.ofRun(scenario.seed(), number);
        requests = scenario.requests(dice);
        for (int i = 0; i < scenario.service().instances(); i++) {
            Server server = start(i, ColdStart.NONE);
            scenario.service().cache().ifPresent(cache -> server.warmUp(cache, dice));
            servers.add(server);
        }
        for (int i = 0; i < scenario.traffic().callers(); i++) {
            balancers.add(factory.create(dice.split(), timeline));
        }
    }

    static Comparison compare(Scenario scenario) {
        return Comparison.of(
                scenario.measuredCalls(),
                (run, it) -> new ScenarioRun(scenario, run, Policy.Production::new, it).run(),
                (run, it) -> new ScenarioRun(scenario, run, Policy.RoundRobin::new, it).run());
    }

    /** Returns our failures as a ratio to round robin's, without those that need no fault. */
    static double avoidableRatio(List<Scenario> scenarios) {
        double ours = 0;
        double control = 0;
        for (Scenario it : scenarios) {
            Comparison result = compare(it);
            Tally healthy = new Tally();
            for (int run = 1; run <= result.ours().runs; run++) {
                new ScenarioRun(it.withoutFault(), run, Policy.RoundRobin::new, healthy).run();
            }
            ours += result.ours().failedPercent() - healthy.failedPercent();
            control += result.control().failedPercent() - healthy.failedPercent();
        }
        return ours / control;
    }

    void run() {
        announce();
        timeline.at(scenario.incident().from(), this::beginIncident);
        for (Request request : requests) {
            timeline.advanceTo(request.time());
            call(request);
        }
        List<Target> accused = takeAccused();
        tally.runs++;
        tally.alertingRuns += balancers.stream().anyMatch(Policy::hasAlerted) ? 1 : 0;
        tally.accusingRuns += accused.isEmpty() && accusedBefore.isEmpty() ? 0 : 1;
        tally.namingRuns += accused.contains(servers.get(0).target()) ? 1 : 0;
    }

    private void beginIncident() {
        accusedBefore.addAll(takeAccused());
        Fault fault = scenario.incident().fault();
        if (fault instanceof Fault.ScaleUp scaleUp) {
            for (int i = 0; i < scaleUp.added(); i++) {
                servers.add(start(servers.size(), scaleUp.coldStart()));
            }
            announce();
        } else if (fault instanceof Fault.Rollout rollout) {
            replace(0, rollout);
        }
    }

    private void replace(int position, Fault.Rollout rollout) {
        servers.set(position, start(position, rollout.coldStart()));
        announce();
        if (position + 1 < rollout.replaced()) {
            timeline.at(timeline.now() + rollout.gap(), () -> replace(position + 1, rollout));
        }
    }

    private Server start(int position, ColdStart coldStart) {
        return new Server(scenario, position, new Target("stock-" + processes++, 80), coldStart);
    }

    private void announce() {
        balancers.forEach(it -> it.update(List.copyOf(servers)));
    }

    private List<Target> takeAccused() {
        return balancers.stream().flatMap(it -> it.takeAccused().stream()).toList();
    }

    private void call(Request request) {
        while (!waiting.isEmpty() && waiting.element() <= request.time()) {
            waiting.remove();
        }
        if (scenario.condition() instanceof Condition.WaitingThreads it && waiting.size() >= it.threads()) {
            return;
        }
        Policy.Choice choice = balancers.get(request.caller()).choose();
        if (scenario.condition() instanceof Condition.ConnectionPool it && waiting.size() >= it.connections()) {
            choice.onEnd().ifPresent(end -> end.accept(new Ending.NoConnectionFree()));
            count(request, choice, false);
            return;
        }
        Answer answer = choice.server().answer(request);
        double deadline = request.time() + scenario.traffic().timeout();
        boolean isLate = answer.time() > deadline;
        boolean isReported =
                request.isReported() && (!isLate || scenario.traffic().reportsTimeouts());
        double end = scenario.condition().whenCallerRuns(Math.min(answer.time(), deadline));
        waiting.add(end);
        if (isReported && choice.onEnd().isPresent()) {
            Ending ending = isLate ? new Ending.Timeout() : endingOf(answer);
            timeline.at(end, () -> choice.onEnd().get().accept(ending));
        }
        count(request, choice, !isLate && answer.isRight());
    }

    private void count(Request request, Policy.Choice choice, boolean isGood) {
        if (request.time() >= scenario.measuredFrom()) {
            tally.count(isGood);
            tally.callsByPosition.merge(choice.server().position(), 1, Integer::sum);
            tally.callsToFirst += choice.server() == servers.get(0) ? 1 : 0;
        }
    }

    private static Ending endingOf(Answer answer) {
        return answer.status() == Answer.REFUSED ? new Ending.Refused() : new Ending.Response(answer.status());
    }
}
