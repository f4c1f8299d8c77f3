package io.gossipdiscovery.spring.internal.node;

import io.gossipdiscovery.internal.catalog.AnswerTracker;
import io.gossipdiscovery.internal.catalog.ServiceAnswers.Unresponsive;
import io.gossipdiscovery.spring.node.GossipNode;
import java.util.List;

/** A member or a client, which knows whether instances answer the calls of its application. */
public interface CallingNode extends GossipNode {
    /** Returns the object to which calls are reported. Each start of a member creates a new one. */
    AnswerTracker answers();

    /** Returns the instances that are up, but have long left the application's calls unanswered. */
    List<Unresponsive> unresponsive();
}
