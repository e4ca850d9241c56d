// Performs the replica's reads from S3. They are GET requests, so they use the read-only role.
#pragma once

#include "node/s3/client.h"
#include "slack/runtime/feature/http_call.h"

namespace node {

// Calls `done` once, never from within this call. REQUIRES `call.read`.
void read_bucket(S3Client& s3, const slack::HttpCall& call, slack::OnHttpResult done);

}  // namespace node
