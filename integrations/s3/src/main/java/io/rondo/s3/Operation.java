package io.rondo.s3;

/** What a request does, for the message about its failure. */
enum Operation {
    READ("read", "s3:GetObject"),
    /** Finds out whether a path is a directory. */
    FIND("read", "s3:ListBucket"),
    LIST("listed", "s3:ListBucket"),
    WRITE("written", "s3:PutObject"),
    DELETE("deleted", "s3:DeleteObject"),
    LIST_UPLOADS("listed", "s3:ListBucketMultipartUploads"),
    LIST_PARTS("written", "s3:ListMultipartUploadParts"),
    ABORT_UPLOAD("written", "s3:AbortMultipartUpload");

    /** Completes "cannot be". */
    final String verb;

    /** Its action in a policy. */
    final String permission;

    Operation(String verb, String permission) {
        this.verb = verb;
        this.permission = permission;
    }

    /** A sentence about what a policy must allow. The usual policies lack all three permissions for uploads, so those come together. */
    String needs() {
        String own = "The request needs " + permission;
        return switch (this) {
            case LIST_UPLOADS ->
                own + " on the bucket, and a job also needs " + LIST_PARTS.permission + " and "
                        + ABORT_UPLOAD.permission + ".";
            case LIST_PARTS ->
                own + ", and a job also needs " + ABORT_UPLOAD.permission + " and " + LIST_UPLOADS.permission + ".";
            case ABORT_UPLOAD ->
                own + ", and a job also needs " + LIST_PARTS.permission + " and " + LIST_UPLOADS.permission + ".";
            case FIND, LIST -> own + " on the bucket.";
            case READ, WRITE, DELETE -> own + ".";
        };
    }
}
