/**
 * The data behind the cluster page and the command line, and the rules for the list of problems.
 */
@NullMarked
package io.gossipdiscovery.internal.report;

import org.jspecify.annotations.NullMarked;
