#include "node/config/secret_record.h"

#include "crdt/base/bytes.h"
#include "gossip/crypto/secret_fingerprint.h"
#include "node/os/text_file.h"

namespace node {
namespace {

std::string secret_record_file(const std::string& data_dir) {
  return data_dir + "/cluster-secret.fingerprint";
}

std::string secret_record_text(const gossip::PreSharedKey& secret) {
  return crdt::to_hex(crdt::big_endian(gossip::secret_fingerprint(gossip::view_of(secret.bytes)))) +
         "\n";
}

}  // namespace

crdt::Result<void> record_cluster_secret(const std::string& data_dir,
                                         const gossip::Config& config) {
  if (!config.cluster_secret) return {};
  const std::string file = secret_record_file(data_dir);
  const std::string text = secret_record_text(*config.cluster_secret);
  // An unchanged record is not written again, so a full disk causes no error.
  if (const auto before = read_text_file(file); before && before->text == text) return {};
  return replace_file(file, text);
}

bool cluster_secret_changed(const std::string& data_dir, const gossip::Config& config) {
  if (!config.cluster_secret) return false;
  const auto record = read_text_file(secret_record_file(data_dir));
  return record && record->text != secret_record_text(*config.cluster_secret);
}

}  // namespace node
