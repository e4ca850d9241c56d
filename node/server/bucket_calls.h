// Performs the replica's requests to S3. Reads use the read-only role.
#pragma once

#include "node/s3/client.h"
#include "slack/runtime/feature/http_call.h"

namespace node {

// Calls `done` once, never from within this call. REQUIRES call.is_for_s3().
void call_bucket(S3Client& s3, const slack::HttpCall& call, slack::OnHttpResult done);

}  // namespace node
