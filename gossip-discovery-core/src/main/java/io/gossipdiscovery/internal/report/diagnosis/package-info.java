/**
 * Says what is wrong with discovery in the whole cluster, for the cluster page and the command line.
 *
 * <p>On demand, {@code Diagnoser} reads the catalog, the history and the problems that members announce.
 * {@code CatalogWording} writes the sentences, and {@code Alarms} chooses the entries that the starter exports as
 * meters.
 */
@NullMarked
package io.gossipdiscovery.internal.report.diagnosis;

import org.jspecify.annotations.NullMarked;
