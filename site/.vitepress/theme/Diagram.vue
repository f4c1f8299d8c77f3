<script setup>
import { useData } from 'vitepress';
import { onMounted, ref, useId, watch } from 'vue';

const props = defineProps({ source: String });
const { isDark } = useData();
const id = useId();
const svg = ref('');

// Mermaid is large, so only the pages with a diagram load it.
async function draw() {
    const { default: mermaid } = await import('mermaid');
    const theme = isDark.value ? 'dark' : 'default';
    mermaid.initialize({ startOnLoad: false, theme });
    svg.value = (await mermaid.render(`${id}-${theme}`, decodeURIComponent(props.source))).svg;
}

onMounted(() => watch(isDark, draw, { immediate: true }));
</script>

<template>
    <div class="diagram" v-html="svg" />
</template>
