#include "slack/runtime/work/webhook_signature.h"

#include <gtest/gtest.h>
#include <openssl/evp.h>

#include "crdt/base/bytes.h"
#include "crdt/base/rng.h"
#include "tests/support/seed.h"

namespace slack::webhooks {
namespace {

TEST(WebhookSecret, DecodesWhatOpenSslEncodesWithinTheSpecifiedSizes) {
  crdt::Rng rng(tests::seed_of(1));
  for (std::size_t size = 0; size <= 80; ++size) {
    std::string bytes;
    while (bytes.size() < size) bytes += static_cast<char>(rng.below(256));
    std::vector<unsigned char> buffer(2 * size + 4);
    const int length =
        EVP_EncodeBlock(buffer.data(), crdt::unsigned_data(bytes), static_cast<int>(size));
    const std::string text(buffer.begin(), buffer.begin() + length);
    const std::string unpadded = text.substr(0, text.find('='));
    for (const std::string& form : {"whsec_" + text, text, "whsec_" + unpadded}) {
      const auto secret = work::decode_secret(form);
      ASSERT_EQ(secret.has_value(), size >= 24 && size <= 64) << form;
      EXPECT_TRUE(!secret || *secret == bytes) << form;
    }
    EXPECT_FALSE(work::decode_secret("whsec_!" + text));
  }
}

}  // namespace
}  // namespace slack::webhooks
