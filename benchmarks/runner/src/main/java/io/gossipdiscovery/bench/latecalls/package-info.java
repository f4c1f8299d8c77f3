/**
 * The benchmark {@code late-calls}, which compares the starter's load balancer with Spring's round robin in the cases
 * in which a load balancer can easily do harm. It uses the applications of the benchmark {@code outlier}.
 */
@NullMarked
package io.gossipdiscovery.bench.latecalls;

import org.jspecify.annotations.NullMarked;
