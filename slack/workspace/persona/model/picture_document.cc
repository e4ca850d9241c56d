#include "slack/workspace/persona/model/picture_document.h"

#include "crdt/base/injected_bugs.h"
#include "crdt/document/path.h"
#include "slack/runtime/feature/documents.h"

namespace slack::persona {
namespace {

// Two parts of a path name a stored row, so all of a picture's data is one row.
constexpr std::string_view kDataPath = "data/0";
constexpr std::string_view kFingerprintPath = "data/0/fingerprint";
constexpr std::string_view kClaimsPath = "claim";

std::string chunk_path(std::size_t index) {
  return crdt::child_path(kDataPath, std::to_string(index));
}

// Every group except the data is a claim.
std::size_t claim_count(const crdt::Document& document) {
  return document.groups().size() - document.groups().count(kDataPath);
}

void delete_data(crdt::Edit& edit) {
  crdt::for_each_below(edit.document(), kDataPath,
                       [&](const std::string& path, auto, auto) { edit.remove(path); });
}

}  // namespace

std::string picture_key(std::string_view hash) { return documents::kPicture.key(hash); }

std::optional<Picture> read_picture(const crdt::Document& document) {
  const crdt::Leaf* fingerprint = document.winner(kFingerprintPath);
  if (fingerprint == nullptr) return std::nullopt;
  Picture picture{{}, fingerprint->value};
  for (std::size_t i = 0; const crdt::Leaf* chunk = document.winner(chunk_path(i)); ++i) {
    picture.bytes += chunk->value;
  }
  return picture;
}

void add_claim(crdt::Edit& edit, const std::string& claim, const Picture& picture) {
  edit.write(crdt::child_path(kClaimsPath, claim), {});
  if (crdt::injected(crdt::Bug::kPictureNotRewritten) && read_picture(edit.document())) return;
  edit.write(kFingerprintPath, picture.fingerprint);
  for (std::size_t i = 0; i * crdt::kValueBytesMax < picture.bytes.size(); ++i) {
    edit.write(chunk_path(i), picture.bytes.substr(i * crdt::kValueBytesMax, crdt::kValueBytesMax));
  }
}

void remove_claim(crdt::Edit& edit, const std::string& claim) {
  const std::string path = crdt::child_path(kClaimsPath, claim);
  if (edit.document().at(path).empty()) return;
  edit.remove(path);
  if (claim_count(edit.document()) == 1) delete_data(edit);
}

void delete_if_unclaimed(crdt::Edit& edit) {
  if (claim_count(edit.document()) == 0) delete_data(edit);
}

}  // namespace slack::persona
