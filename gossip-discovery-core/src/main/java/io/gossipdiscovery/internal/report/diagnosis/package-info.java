/**
 * Says what is wrong with discovery in the whole cluster, for the cluster page and the command line.
 */
@NullMarked
package io.gossipdiscovery.internal.report.diagnosis;

import org.jspecify.annotations.NullMarked;
