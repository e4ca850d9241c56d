// A secret as an operator saved it, including a webhook's.
#include "node/os/secret_text.h"
#include "node/os/text_file.h"
#include "slack/runtime/work/webhook_signature.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(secret) {
  const auto cleaned = node::clean_secret(bytes);
  if (cleaned) CHECK(node::without_padding(*cleaned) == *cleaned);

  const auto secret = slack::work::decode_secret(bytes);
  if (!secret) return;
  CHECK(secret->size() >= 24 && secret->size() <= 64);
  CHECK(slack::work::signature_header({*secret}, "id", 1, bytes).size() == 47);
}
