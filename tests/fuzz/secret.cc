// A secret as a file or a variable holds it.
#include "node/os/secret_text.h"
#include "node/os/text_file.h"
#include "tests/fuzz/target.h"

FUZZ_TARGET(secret) {
  const auto secret = node::clean_secret(bytes);
  if (secret) CHECK(node::without_padding(*secret) == *secret);
}
