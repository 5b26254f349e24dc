/** How the parts of a daemon tell their metrics and health. It uses no library, as clients have these classes too. */
package io.rondo.base.metrics;
