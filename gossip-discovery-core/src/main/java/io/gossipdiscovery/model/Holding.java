package io.gossipdiscovery.model;

/** Where the process of a {@link HeldInstance} runs, seen from the node that holds it. */
public enum Holding {
    /** On the machine of the node. Callers avoid the instance while the node is suspect or gone. */
    BESIDE,
    /** On any machine. The state of the node says nothing about the instance. */
    ELSEWHERE
}
