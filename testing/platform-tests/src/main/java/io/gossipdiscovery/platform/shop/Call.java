package io.gossipdiscovery.platform.shop;

/**
 * A call that has ended.
 *
 * @param round the number of the round in which the call began, from 0
 * @param outcome the host name of the instance that answered, or the error if the call failed
 * @param millis the duration of the call
 */
public record Call(int round, Route route, String method, boolean failed, String outcome, long millis) {
    /** Each round has a GET and a POST on each route. On a busy machine, there are fewer rounds. */
    public static final int ROUNDS_PER_SECOND = 5;
}
