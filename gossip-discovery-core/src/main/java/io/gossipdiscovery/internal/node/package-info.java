/**
 * Runs one node: startup, shutdown, threads, logging. Start with {@link Node}.
 *
 * <p>{@code Node} takes all commands, and {@code NodeDiagnostics} only reads its state. {@code LocalServices} turns
 * the node's instances into records, and {@code CatalogDriver} hands changes and the results of port checks to the
 * catalog in batches.
 *
 * <p>Four classes connect the lower packages to the node: {@code Runtimes} serves the supervisor, {@code ProtocolEvents}
 * the protocol, {@code CatalogHost} the catalog, and {@code JoinHost} the monitor of the join.
 */
@NullMarked
package io.gossipdiscovery.internal.node;

import org.jspecify.annotations.NullMarked;
