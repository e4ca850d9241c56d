// Picture conversion: any file is refused with a reason or becomes a photo that converts to itself.
#include "node/picture/convert.h"
#include "tests/fuzz/target.h"

FUZZ_TARGET(picture) {
  const auto picture = node::convert_picture(bytes);
  if (!picture) return CHECK(!picture.error().message.empty());
  CHECK(picture->bytes.size() <= slack::kPictureBytesMax);
  CHECK(picture->fingerprint.size() == slack::kFingerprintBytes);
  CHECK(node::convert_picture(picture->bytes) == picture);
}
