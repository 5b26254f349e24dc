package io.rondo.dfs.hadoop;

import java.io.IOException;
import org.apache.hadoop.security.UserGroupInformation;

/** Hadoop opens no file system for a user without an account, such as one from {@code rondo.task-users}. */
final class HadoopLogin {
    private HadoopLogin() {}

    /** Gives such a user the name in {@code user.name}. */
    static synchronized void ensure() {
        try {
            UserGroupInformation.getLoginUser();
        } catch (IOException noAccount) {
            UserGroupInformation.setLoginUser(UserGroupInformation.createRemoteUser(System.getProperty("user.name")));
        }
    }
}
