package io.gossipdiscovery.integration;

record PriceSaved(String product) {} // stays in this application
