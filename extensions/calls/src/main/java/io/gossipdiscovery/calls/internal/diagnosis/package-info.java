/**
 * The rules that turn metrics, the catalog and the history into a list of problems.
 *
 * <p>{@code AnomalyDetector} judges a sum against a {@code Threshold}, and {@code GroupAnomaly} finds the callers,
 * versions or instances that stand out. {@code ServiceAnomaly} makes one finding of both sides' counts.
 * {@code CallWording} writes the sentences, and {@code CallDiagnoser} combines them with the core's diagnosis.
 */
@NullMarked
package io.gossipdiscovery.calls.internal.diagnosis;

import org.jspecify.annotations.NullMarked;
