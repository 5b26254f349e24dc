package io.rondo.dfs.hadoop;

import com.sun.security.auth.module.UnixSystem;
import java.io.IOException;
import java.util.stream.Stream;
import org.apache.hadoop.security.UserGroupInformation;

/** Hadoop opens no file system for a user without an account, as in a container or from {@code rondo.task-users}. */
public final class HadoopLogin {
    private static final String NAME = "HADOOP_USER_NAME";

    private HadoopLogin() {}

    /** Gives such a user the name that Hadoop would take from one with an account, or else the one in {@code user.name}. */
    public static synchronized void ensure() {
        if (new UnixSystem().getUsername() != null) {
            return; // a program may yet choose its name and settings before Hadoop's own login
        }
        try {
            UserGroupInformation.getLoginUser();
        } catch (IOException noAccount) {
            String name = Stream.of(System.getenv(NAME), System.getProperty(NAME))
                    .filter(given -> given != null && !given.isEmpty())
                    .findFirst()
                    .orElse(System.getProperty("user.name"));
            UserGroupInformation.setLoginUser(UserGroupInformation.createRemoteUser(name));
        }
    }
}
