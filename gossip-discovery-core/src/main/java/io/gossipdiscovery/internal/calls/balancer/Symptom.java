package io.gossipdiscovery.internal.calls.balancer;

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

    /** Returns what such calls did, as the end of a sentence. */
    public String text() {
        return text;
    }
}
