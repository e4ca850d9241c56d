// Picture conversion: any file is refused with a reason or becomes a photo that converts to itself.
#include "node/picture/convert.h"
#include "tests/support/fuzz_target.h"

#ifdef MUSTER_FUZZ
// Debian 12's libheif leaks a few bytes for an unknown color space. A worker exits after one file.
extern "C" const char* __lsan_default_suppressions() { return "leak:libheif.so\n"; }
#endif

FUZZ_TARGET(picture) {
  const auto picture = node::convert_picture(bytes);
  if (!picture) return CHECK(!picture.error().message.empty());
  CHECK(picture->bytes.size() <= slack::kPictureBytesMax);
  CHECK(picture->fingerprint.size() == slack::kFingerprintBytes);
  CHECK(node::convert_picture(picture->bytes) == picture);
}
