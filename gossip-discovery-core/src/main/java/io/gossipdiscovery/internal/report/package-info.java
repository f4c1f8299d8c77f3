/**
 * What a node reports to people and tools. Each job has a subpackage, and this package has the
 * helpers that they share.
 */
@NullMarked
package io.gossipdiscovery.internal.report;

import org.jspecify.annotations.NullMarked;
