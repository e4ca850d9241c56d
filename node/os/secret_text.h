// Extracts a secret from a file or variable as an editor, a shell or a clipboard left it.
#pragma once

#include <string>
#include <string_view>

#include "crdt/base/result.h"

namespace node {

// Returns `text` without byte order marks and surrounding white space. Also accepts UTF-16.
// Fails if the secret is quoted or written as KEY=value. The message never contains the secret, and
// reads well after the name of the source: "FILE: the secret is in quotes; ...".
[[nodiscard]] crdt::Result<std::string> clean_secret(std::string_view text);

}  // namespace node
