package io.gossipdiscovery.messaging;

import io.gossipdiscovery.model.NodeId;

import java.util.List;
import java.util.Map;

/**
 * The responses to a {@code Messaging.ask} request. Members without a handler are not listed.
 *
 * @param answers payload of each member's answer, in the order in which they arrived. Must not be
 *     changed
 * @param missing members that did not answer in time, or whose handler failed
 */
public record Answers(Map<NodeId, byte[]> answers, List<NodeId> missing) {}
