#include "slack/fake/picture.h"

#include "crdt/base/hash64.h"
#include "slack/fake/core/wire.h"

namespace slack::fake {

std::string sample_picture(std::string_view label) {
  return "\x89PNG\r\n\x1A\n" + std::string(label);
}

PictureOutcome convert_picture(std::string_view bytes) {
  if (bytes.size() > kPictureBytesMax) return {.error = "the picture is too large"};
  if (image_format(bytes).empty()) return {.error = "the file is not a picture"};
  PictureOutcome outcome;
  outcome.picture.bytes = bytes;
  std::string& fingerprint = outcome.picture.fingerprint;
  for (std::uint64_t state = crdt::hash64(bytes); fingerprint.size() < kFingerprintBytes; ++state) {
    fingerprint += crdt::big_endian(crdt::mix64(state));
  }
  return outcome;
}

PictureOutcome fetch_picture(const SlackWebApi& slack, crdt::WallTime now, const PictureJob& job,
                             std::string_view token) {
  if (job.origin == PictureOrigin::kUpload) return convert_picture(job.source);
  const bool authorize = job.origin == PictureOrigin::kSlackFile;
  const WebReply reply = slack.download(now, job.source, authorize ? slack.bearer(token) : "");
  if (reply.status == 200) return convert_picture(reply.body);
  return {.error = "the server answered with status " + std::to_string(reply.status)};
}

}  // namespace slack::fake
