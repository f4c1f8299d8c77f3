package io.gossipdiscovery.internal.join;

import java.util.List;
import java.util.Set;

/**
 * What is known about the join of a member or a client at one moment. Immutable.
 *
 * @param tried the seeds that lead to no live member, each with the reason
 */
public record JoinFacts(Set<Fact> facts, ReadyNodes readyNodes, List<String> tried) {

    /** A statement that is true. */
    public enum Fact {
        /** A member has received a peer's member list, or a client a seed's catalog. */
        JOINED,
        HAS_PEER,
        /** Another member has an instance that is up. */
        HAS_READY_PEER,
        /** The node has registered an instance with a port. */
        SERVES,
        /** The node is one of its own seeds, or has no configured seeds, so it is expected to start a cluster. */
        IS_SEED,
        /** All seeds are names that have had no address for some time. They may list only ready instances. */
        EMPTY_NAMES,
        /** Seeds are configured, but none of them has an address. */
        NO_ADDRESS,
        /** A seed may still let the node join. One that refuses connections is evidently not running. */
        SEED_MAY_ANSWER,
        /** A seed that is no member has not been asked yet, so it may still reject the node. */
        SEED_UNASKED,
        /** Another node of the cluster answers at the address of a seed, and can be reached from here. */
        SEED_ANSWERS,
        /**
         * A seed rejects the key or the wire version. Or it has another cluster name, and either has a port or belongs
         * to a cluster that looks for a member at this node's address.
         */
        REJECTED,
        /** A seed that rejects the node has a ready peer, so a cluster runs without this node. */
        REJECTED_BY_CLUSTER,
        /** A node with another cluster name runs on the host of a seed, possibly beside ours. */
        MEETS_OTHER_CLUSTER,
        /**
         * The node has registered instances and found peers, but none has reached it at its advertised address. If the
         * platform lists ready nodes, only these count, because any other peer might be behind the same NAT.
         */
        UNREACHABLE;

        void addTo(Set<Fact> facts, boolean isTrue) {
            if (isTrue) {
                facts.add(this);
            }
        }
    }

    /** Whether the platform lists other nodes as ready, and whether this node has joined one of them. */
    public enum ReadyNodes {
        NOT_CONFIGURED,
        PENDING,
        NONE,
        NOT_JOINED,
        JOINED
    }

    public JoinFacts {
        facts = Set.copyOf(facts);
        tried = List.copyOf(tried);
    }

    public boolean is(Fact fact) {
        return facts.contains(fact);
    }
}
