/**
 * The health of a node and the problems that it sees. This API may still change.
 *
 * <pre>{@code
 * node.diagnostics().problems().forEach(problem -> System.err.println(problem.text()));
 * }</pre>
 */
@NullMarked
package io.gossipdiscovery.diagnostics;

import org.jspecify.annotations.NullMarked;
