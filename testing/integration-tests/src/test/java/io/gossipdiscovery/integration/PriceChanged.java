package io.gossipdiscovery.integration;

record PriceChanged(String product) {} // goes to all applications
