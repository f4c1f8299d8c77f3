/**
 * Runs one node: startup, shutdown, threads, logging. Start with {@link Node}.
 *
 * <p>{@code Node} takes all commands, and {@code NodeDiagnostics} only reads its state. {@code LocalServices} turns
 * the node's instances into records, and {@code CatalogDriver} hands changes and the results of port checks to the
 * catalog in batches.
 */
@NullMarked
package io.gossipdiscovery.internal.node;

import org.jspecify.annotations.NullMarked;
