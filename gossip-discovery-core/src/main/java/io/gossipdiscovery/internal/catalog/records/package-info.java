/**
 * Converts between the protocol's records of bytes and what they mean: labels, instances and problems. Everything
 * that another member announces is validated here.
 */
@NullMarked
package io.gossipdiscovery.internal.catalog.records;

import org.jspecify.annotations.NullMarked;
