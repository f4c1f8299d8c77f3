package io.gossipdiscovery.calls.internal.balancer;

/** How a call has failed. The order is part of the wire format. */
public enum Symptom {
    ERROR("ended with an error"),
    TIMEOUT("timed out"),
    NO_CONNECTION("could not connect"),
    NO_INSTANCE("found no instance");

    private final String text;

    Symptom(String text) {
        this.text = text;
    }

    /** Returns a phrase that describes the failure in a message, such as "timed out". */
    public String text() {
        return text;
    }
}
