package io.gossipdiscovery.internal.swim.events;

import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.membership.MemberChange;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;

/**
 * Handles the messages that applications send each other through the cluster: one-way events, and
 * queries to which members send responses.
 */
public final class ApplicationMessages {
    private final Publisher publisher;
    private final EventReceiver receiver;
    private final QueryExchange queries;

    public ApplicationMessages(SwimContext context, MemberList members, PacketSender sender) {
        this.publisher = new Publisher(context, members, sender);
        this.receiver = new EventReceiver(context, members, sender, publisher);
        this.queries = new QueryExchange(context, members, sender);
    }

    public Publisher publisher() {
        return publisher;
    }

    public QueryExchange queries() {
        return queries;
    }

    public void memberChanged(MemberChange change) {
        publisher.memberChanged(change);
        receiver.memberChanged(change);
        queries.memberChanged(change);
    }

    /**
     * Handles the messages that applications exchange: published events, queries and their
     * responses. Ignores all other message types.
     */
    public void handle(Packet packet) {
        Message message = packet.message();
        if (message instanceof Message.Events events) {
            receiver.handleEvents(packet, events);
        } else if (message instanceof Message.EventRequest request) {
            publisher.handleRequest(packet, request);
        } else if (message instanceof Message.Query query) {
            queries.handleQuery(packet, query);
        } else if (message instanceof Message.QueryResponse response) {
            queries.handleResponse(packet.sender(), response);
        }
    }
}
