/**
 * The settings. {@link io.rondo.base.config.SettingKey} lists them; {@link io.rondo.base.config.Settings} holds the
 * values of one process.
 */
package io.rondo.base.config;
