package io.gossipdiscovery.spring.internal.discovery.shop;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/** An application whose package has no other class, so that all others count as libraries. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class ShopApplication {}
