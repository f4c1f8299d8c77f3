package io.gossipdiscovery.sites.internal.link;

import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import java.nio.charset.StandardCharsets;

/**
 * The reasons why a poll can fail. If several addresses fail differently, the reason that is
 * declared first is reported. The messages never contain text received from the network.
 */
public enum PollFailure {
    OTHER_NAMES(
            403, "This key is for other sites.", "%s has no link to %s with this key. Compare the names of the sites"),
    OTHER_KEY(403, "This key is unknown.", "%s uses another key, or has no link to %s"),
    OTHER_CERTIFICATE(
            403, "This certificate is not that of the site.", "%s demands a client certificate with the DNS name %s"),
    OTHER_VERSION(400, "This version is unknown.", "%s uses another version of the link's protocol"),
    NOT_READY(
            503,
            "This link node does not know its cluster.",
            "the link node of %s has not found the applications of its cluster yet, or is cut off from them"),
    DAMAGED(400, "This poll is not valid.", "messages to or from %s are damaged"),
    REPLAYED(409, "This poll is a repetition.", "messages to or from %s are repeated on their way"),
    DISAGREES("the answers of %s do not match their hash"),
    WRONG_SERVER("the certificate at the URL of %s lacks that site's name as a DNS name"),
    TLS("TLS with %s fails. Check the URL and the certificate"),
    UNAVAILABLE("the proxy in front of %s reaches no link node (502, 503 or 504)"),
    NO_LINK_PORT("the URL of %s leads to no link port"),
    REFUSED("%s refuses connections"),
    CLOSED("%s closes the connection without an answer"),
    UNREACHABLE("the network has no route to %s"),
    TIMEOUT("%s does not answer"),
    UNKNOWN_HOST("the host in the URL of %s is unknown");

    private final int status;
    private final String body;
    private final String words;

    PollFailure(String words) {
        this(0, "", words);
    }

    /**
     * Creates a failure reason.
     *
     * @param status the HTTP status with which the polled node reports this failure
     * @param body the response body, which is part of the protocol and must not reveal a site name
     * @param words the template of the message for operators
     */
    PollFailure(int status, String body, String words) {
        this.status = status;
        this.body = body;
        this.words = words;
    }

    /** Returns the HTTP error with which an exporter reports this failure. */
    public HttpStatusException refusal() {
        return new HttpStatusException(status, body);
    }

    /** Returns the failure that an HTTP error response stands for. */
    public static PollFailure of(int status, byte[] body) {
        String text = new String(body, StandardCharsets.UTF_8).strip();
        for (PollFailure failure : values()) {
            if (failure.status != 0 && failure.status == status && failure.body.equals(text)) {
                return failure;
            }
        }
        return status >= 502 && status <= 504 ? UNAVAILABLE : NO_LINK_PORT;
    }

    /** Returns a human-readable description of the failure. */
    public String words(String site, String home) {
        return words.formatted(site, home);
    }

    /** Thrown if a message cannot be accepted, with the {@link PollFailure} as the reason. */
    public static final class Found extends Exception {
        private static final long serialVersionUID = 1L;

        private final PollFailure failure;

        public Found(PollFailure failure) {
            super(failure.name(), null, false, false);
            this.failure = failure;
        }

        public PollFailure failure() {
            return failure;
        }
    }
}
