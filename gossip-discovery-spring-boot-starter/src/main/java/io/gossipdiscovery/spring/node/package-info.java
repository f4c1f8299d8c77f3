/**
 * Gives a Spring application access to its node.
 *
 * <pre>{@code
 * List<Member> members = context.getBean(GossipNode.class).discovery().members();
 * }</pre>
 */
@NullMarked
package io.gossipdiscovery.spring.node;

import org.jspecify.annotations.NullMarked;
