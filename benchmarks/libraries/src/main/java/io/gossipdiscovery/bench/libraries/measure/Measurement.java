package io.gossipdiscovery.bench.libraries.measure;

import io.gossipdiscovery.bench.libraries.report.Quantity;
import java.util.Map;

/** Measures something once, in a cluster whose nodes all know each other. */
interface Measurement {
    Map<Quantity, Double> measure(Cluster cluster) throws Exception;
}
