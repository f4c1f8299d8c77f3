package io.gossipdiscovery.internal.swim.events;

import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.membership.MemberChange;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.messaging.UserEvent;

/**
 * Handles the messages that applications send each other through the cluster: one-way events, and
 * questions to which members send answers.
 */
public final class ApplicationMessages {
    private final SwimContext context;
    private final MemberList members;
    private final Publisher publisher;
    private final EventReceiver receiver;
    private final QuestionExchange questions;

    public ApplicationMessages(SwimContext context, MemberList members, PacketSender sender) {
        this.context = context;
        this.members = members;
        this.publisher = new Publisher(context, members, sender);
        this.receiver = new EventReceiver(context, members, sender, publisher);
        this.questions = new QuestionExchange(context, members, sender);
    }

    public void publish(String name, byte[] payload) {
        long number = publisher.publish(new Message.Published(name, payload));
        UserEvent event = new UserEvent(members.self().id(), number, name, payload);
        context.listeners().notify(l -> l.eventReceived(event));
    }

    public Publisher publisher() {
        return publisher;
    }

    public QuestionExchange questions() {
        return questions;
    }

    public void memberChanged(MemberChange change) {
        publisher.memberChanged(change);
        receiver.memberChanged(change);
        questions.memberChanged(change);
    }

    /**
     * Handles the messages that applications exchange: published events, questions and their
     * answers. Ignores all other message types.
     */
    public void handle(Packet packet) {
        Message message = packet.message();
        if (message instanceof Message.Events events) {
            receiver.handleEvents(packet, events);
        } else if (message instanceof Message.EventRequest request) {
            publisher.handleRequest(packet, request);
        } else if (message instanceof Message.Question question) {
            questions.handleQuestion(packet, question);
        } else if (message instanceof Message.Answer answer) {
            questions.handleAnswer(packet.sender(), answer);
        }
    }
}
