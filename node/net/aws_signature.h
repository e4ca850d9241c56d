// AWS Signature Version 4. libcurl's own cannot be used: release 8.14, as in Debian 13, signs "%2B"
// in a query as "%20", and S3 puts a plus sign into most page tokens.
#pragma once

#include "crdt/base/instant.h"
#include "node/net/web_request.h"

namespace node {

// Returns the headers to add: Host, X-Amz-Date and Authorization. All other headers are signed too.
// REQUIRES request.aws, and that the path and query of the URL are in AWS's canonical encoding.
[[nodiscard]] HttpHeaders aws_signature_headers(const WebRequest& request, crdt::WallTime now);

}  // namespace node
