/** The problems of one node, which its log, its health indicator and its metrics show. */
@NullMarked
package io.gossipdiscovery.internal.report.problems;

import org.jspecify.annotations.NullMarked;
