#include "node/picture/heif/heif_library.h"

#include <dlfcn.h>

#include <string>

namespace node {
namespace {

crdt::Result<HeifLibrary> open_heif_library() {
  const auto missing = [] {
    return crdt::Error("HEIC and AVIF pictures need libheif, which Muster cannot load: " +
                       std::string(::dlerror()));
  };
  void* const library = ::dlopen("libheif.so.1", RTLD_NOW);
  if (library == nullptr) return missing();
  HeifLibrary heif;
#define MUSTER_HEIF_FIND(name)                                                        \
  heif.name = reinterpret_cast<decltype(heif.name)>(::dlsym(library, "heif_" #name)); \
  if (heif.name == nullptr) return missing();
  MUSTER_HEIF_FUNCTIONS(MUSTER_HEIF_FIND)
#undef MUSTER_HEIF_FIND
  heif.init(nullptr);  // A plugin that fails to load is reported when a picture needs it.
  return heif;
}

}  // namespace

const crdt::Result<HeifLibrary>& heif_library() {
  static const crdt::Result<HeifLibrary> kLibrary = open_heif_library();
  return kLibrary;
}

}  // namespace node
